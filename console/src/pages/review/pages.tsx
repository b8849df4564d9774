/** The pages below `#/drafts`: the list, and one draft. */
import type { Page } from "../../frame/frame";
import { DraftList } from "./list";
import { DraftPage } from "./one";

export const DraftsPages: Page = ({ place }) =>
  place.name ? <DraftPage id={place.name} /> : <DraftList place={place} />;
