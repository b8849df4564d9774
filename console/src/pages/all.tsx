/** The page of each address. Pages are loaded when they are opened for the first time. */
import { useEffect, useState } from "preact/hooks";
import { useConnection } from "../api/live";
import { get } from "../api/node";
import { leaveBriefly } from "../api/unsaved";
import type { Page } from "../frame/frame";
import { Head } from "../parts/basics";
import { MissingPage, Waiting } from "../parts/waiting";
import { t } from "../words/language";
import { ReferencePage } from "./reference";

const pages: Record<string, () => Promise<Page>> = {
  "": async () => (await import("./find/find")).FindPage,
  search: async () => (await import("./find/search")).SearchPage,
  address: async () => (await import("./address")).AddressPage,
  services: async () => (await import("./services/pages")).ServicesPages,
  configurations: async () => (await import("./configurations/pages")).ConfigurationsPages,
  drafts: async () => (await import("./review/pages")).DraftsPages,
  compare: async () => (await import("./configurations/compare")).ComparePage,
  ai: async () => (await import("./ai/pages")).AiPages,
  clients: async () => (await import("./operation/clients")).ClientsPage,
  namespaces: async () => (await import("./access/namespaces")).NamespacesPage,
  cluster: async () => (await import("./operation/cluster")).ClusterPage,
  node: async () => (await import("./operation/node")).NodePage,
  actors: async () => (await import("./inspector/actors")).ActorsPage,
  bridges: async () => (await import("./operation/bridges")).BridgesPage,
  sites: async () => (await import("./operation/sites")).SitesPage,
  users: async () => (await import("./access/users")).UsersPage,
  login: async () => (await import("../frame/login-page")).LoginPage,
  audit: async () => (await import("./access/audit")).AuditPage,
  reference: () => Promise.resolve(ReferencePage),
};

const UnknownPage: Page = () => (
  <MissingPage
    answer={t("This page doesn't exist.")}
    hint={t("The link may be from another version of the console.")}
    command="nacre help"
  />
);

/** Loads a page that will be shown soon. Its texts are not translated yet. */
export function prepare(name: string): void {
  if (Object.hasOwn(pages, name)) pages[name]!().catch(() => undefined); // showing it reports this
}

/** The node is unreachable, or has a new version whose files have other names. */
function NotLoaded() {
  const { isLost } = useConnection();
  useEffect(() => {
    // Browsers remember a failed import until the page is loaded again.
    if (!isLost)
      get("nacre/admin/me").then(
        () => leaveBriefly(),
        () => undefined,
      );
  }, [isLost]);
  return (
    <div class="blank">
      <Head title={t("Page not loaded")} answer={t("It will open when the node responds again.")} />
    </div>
  );
}

const shown = new Map<string, Page>();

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
        () => set({ page: NotLoaded }),
      );
    }, []);
    return Loaded ? <Loaded.page {...props} /> : <Waiting of={{}} />;
  };
  shown.set(name, LoadedPage);
  return LoadedPage;
}
