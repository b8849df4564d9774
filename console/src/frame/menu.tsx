/** The menu of all pages. */
import { draftsPath } from "../api/answers";
import { useLive } from "../api/live";
import { useMe } from "../api/me";
import { keep, setting } from "../api/settings";
import { leaveBriefly } from "../api/unsaved";
import { awaitsApproval, type Drafts } from "../pages/review/model";
import { Button, LinkButton } from "../parts/basics";
import { openDialog } from "../parts/dialog";
import { language, t } from "../words/language";
import { askToLogOut, ChangePassword } from "./account";
import { Logo } from "./logo";
import { to } from "./place";
import { applyTheme } from "./theme";

/** 20 × 20, drawn with lines. */
const pictures: Record<string, string> = {
  find: "M9 3.500a5.500 5.500 0 1 0 0 11 5.500 5.500 0 0 0 0-11ZM13.200 13.200 17 17",
  services:
    "M10 2.500 16.500 6.250v7.500L10 17.500 3.500 13.750v-7.500ZM3.500 6.250 10 10l6.500-3.750M10 10v7.500",
  configurations: "M5 2.500h7l3.500 3.500v11.500H5ZM7.500 9h5.500M7.500 12h5.500M7.500 15h3",
  drafts: "M5 2.500h7l3.500 3.500v11.500H5ZM7.500 11.500l2 2 3.500-4.500",
  ai: "M5 6.500h10v8H5ZM10 6.500v-3M8 10h.500M11.500 10h.500M3 9.500v2.500M17 9.500v2.500",
  namespaces: "M3 3.500h6v6H3ZM11 3.500h6v6h-6ZM3 11.500h6v6H3ZM11 11.500h6v6h-6Z",
  reference: "M7 5.500 2.500 10 7 14.500M13 5.500l4.500 4.500-4.500 4.500",
  clients: "M3 5h14v8H3ZM7.500 16.500h5M10 13v3.500",
  cluster:
    "M10 2.500a2.200 2.200 0 1 0 0 4.400 2.200 2.200 0 0 0 0-4.400ZM4.500 12.500a2.200 2.200 0 1 0 0 4.400 2.200 2.200 0 0 0 0-4.400ZM15.500 12.500a2.200 2.200 0 1 0 0 4.400 2.200 2.200 0 0 0 0-4.400ZM9 6.700l-3.400 6M11 6.700l3.400 6M6.700 14.700h6.600",
  node: "M2.500 10.500h3.500l2-6 4 11 2-5h3.500",
  actors: "M3 3.500h14M3 3.500v4h14v-4M3 7.500v4h8v-4M3 11.500v5h4v-5M7 16.500h4v-5",
  bridges: "M2.500 7h13M12 3.500 15.500 7 12 10.500M17.500 13h-13M8 9.500 4.500 13 8 16.500",
  sites:
    "M10 2.500a7.500 7.500 0 1 0 0 15 7.500 7.500 0 0 0 0-15ZM2.500 10h15M10 2.500c-4 4-4 11 0 15M10 2.500c4 4 4 11 0 15",
  users: "M10 3.500a3 3 0 1 0 0 6 3 3 0 0 0 0-6ZM4 16.500c.5-3.500 3-5 6-5s5.500 1.500 6 5",
  audit: "M3.500 5h1M7 5h9.500M3.500 10h1M7 10h9.500M3.500 15h1M7 15h9.500",
};

interface Entry {
  page: string;
  name: string;
  picture: string;
  /** Only administrators see it. */
  isForAdmins?: boolean;
}

export const menu = (): [string, Entry[]][] => [
  ["", [{ page: "", name: t("Overview"), picture: "find" }]],
  [
    t("Applications"),
    [
      { page: "services", name: t("Services"), picture: "services" },
      { page: "configurations", name: t("Configurations"), picture: "configurations" },
      { page: "drafts", name: t("Reviews"), picture: "drafts" },
      { page: "ai", name: t("AI registry"), picture: "ai" },
      { page: "clients", name: t("Clients"), picture: "clients", isForAdmins: true },
      { page: "namespaces", name: t("Namespaces"), picture: "namespaces" },
      { page: "reference", name: t("API reference"), picture: "reference" },
    ],
  ],
  [
    t("Operations"),
    [
      { page: "cluster", name: t("Cluster"), picture: "cluster" },
      { page: "node", name: t("This node"), picture: "node" },
      { page: "actors", name: t("Actors"), picture: "actors" },
      { page: "sites", name: t("Sites"), picture: "sites", isForAdmins: true },
      { page: "bridges", name: t("Nacos migration"), picture: "bridges", isForAdmins: true },
    ],
  ],
  [
    t("Access control"),
    [
      { page: "users", name: t("Users"), picture: "users" },
      { page: "audit", name: t("Audit log"), picture: "audit", isForAdmins: true },
    ],
  ],
];

/** Pages without an entry belong to one that has it. */
const entryOf: Record<string, string> = { address: "", search: "", compare: "configurations" };

export function Menu({
  page,
  errors,
  isOpen,
  onClose,
}: {
  page: string;
  errors: number;
  isOpen: boolean;
  onClose: () => void;
}) {
  const me = useMe();
  const current = entryOf[page] ?? page;
  const drafts = useLive<Drafts>(draftsPath).answer?.drafts ?? [];
  const pending = drafts.filter(awaitsApproval).length;
  return (
    <aside class={isOpen ? "rail open" : "rail"}>
      <div class="row apart">
        <a class="brand" href={to("")}>
          <Logo />
          nacre
        </a>
        <span class="menu-button">
          <Button kind="quiet" onClick={onClose}>
            {t("Close")}
          </Button>
        </span>
      </div>
      <nav aria-label={t("Menu")}>
        {menu().map(([title, entries]) => (
          <div key={title}>
            {title && <h2>{title}</h2>}
            <ul>
              {entries
                .filter(x => me.admin || !x.isForAdmins)
                .map(x => (
                  <li key={x.page}>
                    <a href={to(x.page)} aria-current={x.page === current ? "page" : undefined}>
                      <svg
                        viewBox="0 0 20 20"
                        fill="none"
                        stroke="currentcolor"
                        stroke-width="1.5"
                        stroke-linejoin="round"
                        stroke-linecap="round"
                        aria-hidden="true"
                      >
                        <path d={pictures[x.picture]} />
                      </svg>
                      {x.name}
                      {x.page === "drafts" && pending > 0 && (
                        <span class="count warns">{pending}</span>
                      )}
                      {x.page === "cluster" && errors > 0 && (
                        <span class="count fails">{errors}</span>
                      )}
                    </a>
                  </li>
                ))}
            </ul>
          </div>
        ))}
      </nav>
      <div class="rail-foot small">
        <div class="tight">
          <Setting
            name="theme"
            label={t("Theme")}
            options={[
              ["", t("System")],
              ["light", t("Light")],
              ["dark", t("Dark")],
            ]}
            value={setting("theme")}
            onChange={applyTheme}
          />
          <Setting
            name="language"
            label={t("Language")}
            options={[
              ["en", "English"],
              ["zh", "中文"],
            ]}
            value={language}
            onChange={() => leaveBriefly()}
          />
        </div>
        {language === "zh" && <p class="faint">{t("Translated by a language model")}</p>}
        {me.user && (
          <div class="row apart">
            {me.groups ? (
              <span class="caller" title={me.user}>
                {me.user}
              </span>
            ) : (
              <LinkButton
                title={t("Change password")}
                onClick={() => openDialog(<ChangePassword user={me.user!} />)}
              >
                {me.user}
              </LinkButton>
            )}
            <LinkButton onClick={askToLogOut}>{t("Log out")}</LinkButton>
          </div>
        )}
      </div>
    </aside>
  );
}

function Setting({
  name,
  label,
  options,
  value,
  onChange,
}: {
  name: "theme" | "language";
  label: string;
  options: [string, string][];
  value: string;
  onChange: () => void;
}) {
  return (
    <select
      class="field"
      aria-label={label}
      value={value}
      onChange={e => {
        keep(name, e.currentTarget.value);
        onChange();
      }}
    >
      {options.map(([id, text]) => (
        <option key={id} value={id}>
          {text}
        </option>
      ))}
    </select>
  );
}
