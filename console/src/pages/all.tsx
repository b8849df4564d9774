/** The page of each address. Pages are loaded when they are opened for the first time. */
import { useEffect, useState } from "preact/hooks";
import type { Page } from "../frame/frame";
import { MissingPage } from "../parts/waiting";
import { t } from "../words/language";

const pages: Record<string, () => Promise<Page>> = {
  "": async () => (await import("./find/find")).FindPage,
  address: async () => (await import("./address")).AddressPage,
  services: async () => (await import("./services/pages")).ServicesPages,
  configurations: async () => (await import("./configurations/pages")).ConfigurationsPages,
  drafts: async () => (await import("./review/pages")).DraftsPages,
  compare: async () => (await import("./configurations/compare")).ComparePage,
  ai: async () => (await import("./ai/registry")).RegistryPage,
  clients: async () => (await import("./operation/clients")).ClientsPage,
  namespaces: async () => (await import("./access/namespaces")).NamespacesPage,
  cluster: async () => (await import("./operation/cluster")).ClusterPage,
  node: async () => (await import("./operation/node")).NodePage,
  actors: async () => (await import("./operation/actors")).ActorsPage,
  bridges: async () => (await import("./operation/bridges")).BridgesPage,
  users: async () => (await import("./access/users")).UsersPage,
  login: async () => (await import("../frame/login-page")).LoginPage,
  audit: async () => (await import("./access/audit")).AuditPage,
};

const UnknownPage: Page = () => (
  <MissingPage
    answer={t("There is no such page.")}
    hint={t("The address may come from another version of the console.")}
    command="nacre help"
  />
);

/** Loads a page that will be shown soon. Its texts are not translated yet. */
export function prepare(name: string): void {
  if (Object.hasOwn(pages, name)) pages[name]!().catch(() => undefined); // showing it reports this
}

const shown = new Map<string, Page>();

/** A page that is still being loaded is empty for a moment. */
export function pageOf(name: string): Page {
  const load = Object.hasOwn(pages, name) ? pages[name] : undefined;
  if (!load) return UnknownPage;
  const known = shown.get(name);
  if (known) return known;
  const LoadedPage: Page = props => {
    const [Loaded, set] = useState<{ page: Page }>();
    useEffect(() => {
      load().then(
        page => set({ page }),
        // The node has a new version, whose files have other names.
        () => location.reload(),
      );
    }, []);
    return Loaded ? <Loaded.page {...props} /> : null;
  };
  shown.set(name, LoadedPage);
  return LoadedPage;
}
