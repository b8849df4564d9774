/** Every page once. */
import { open, visit } from "./kit.mjs";
import { allPages } from "./pages.mjs";

for (const x of allPages) visit(`page ${x.name}`, page => open(page, x.place, x.content));
