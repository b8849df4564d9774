import type { Page } from "../../frame/frame";
import { namespaceOf } from "../../frame/place";
import { RegistryPage } from "./registry";
import { ResourcePage } from "./resource-page";
import { isResourceKind } from "./resources";

export const AiPages: Page = ({ place }) => {
  const { name, query } = place;
  const kind = query.get("kind") ?? "";
  if (!name || !isResourceKind(kind)) return <RegistryPage place={place} />;
  const of = { kind, namespace: namespaceOf(place), name };
  return <ResourcePage key={JSON.stringify(of)} of={of} query={query} />;
};
