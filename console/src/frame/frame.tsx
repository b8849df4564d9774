/** What surrounds all pages: menu, search, namespace, and lines about trouble. */
import type { ComponentType } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { statusPath, type Status } from "../api/answers";
import { setPaused, useConnection, useLive } from "../api/live";
import { hasPermissionIn, useMe, type Me } from "../api/me";
import { Stuck } from "../parts/act";
import { Button } from "../parts/basics";
import { DialogHost, MessageHost } from "../parts/dialog";
import { namespaceName, namespaceOptions, useNamespaces } from "../parts/namespace";
import { NoAccess } from "../parts/waiting";
import { t } from "../words/language";
import { useArrival } from "./arrival";
import { DownLine, LostLine, PausedLine } from "./connection";
import { Menu } from "./menu";
import { go, namespaceOf, replaceQuery, to, usePlace, type Place } from "./place";
import { Seek } from "./seek";

export type Page = ComponentType<{ place: Place }>;

/** Pages where only the list makes sense after the namespace was changed. */
const namespaced = ["services", "configurations", "drafts", "compare", "ai"];

const mayView = (me: Me, place: Place): boolean =>
  !namespaced.includes(place.page) ||
  hasPermissionIn(
    me,
    namespaceOf(place),
    place.page === "services" ? "naming" : place.page === "ai" ? "ai" : "config",
  );

function NamespaceChoice({ place }: { place: Place }) {
  const all = useNamespaces() ?? [];
  const current = namespaceOf(place);
  // The last one may be gone, and some users may not read the default one.
  const isGuess = !place.query.has("ns") && !all.some(x => x.namespaceId === current);
  const better = isGuess ? all[0]?.namespaceId : undefined;
  useEffect(() => {
    if (better) replaceQuery({ ns: better });
  }, [better]);
  return (
    <label class="row nowrap">
      <span class="soft wide-only">{t("Namespace")}</span>
      <select
        class="field"
        aria-label={t("Namespace")}
        value={current}
        onChange={e =>
          go(
            to(namespaced.includes(place.page) ? place.page : "services", "", {
              ns: e.currentTarget.value,
            }),
          )
        }
      >
        {!all.some(x => x.namespaceId === current) && (
          <option value={current}>{namespaceName(current)}</option>
        )}
        {namespaceOptions(all)}
      </select>
    </label>
  );
}

function LiveButton({ isLost, isPaused }: { isLost: boolean; isPaused: boolean }) {
  return (
    <button
      type="button"
      class="button quiet tiny live"
      aria-pressed={isPaused}
      title={t("Pause or resume live updates")}
      onClick={() => setPaused(!isPaused)}
    >
      {isPaused ? t("Paused") : isLost ? t("Disconnected") : t("Live")}
    </button>
  );
}

/** Why nothing can be changed, or an empty text. */
function stuckBy(isLost: boolean, status: Status | undefined): string {
  if (isLost) return t("Changes are disabled until the node responds");
  if (status?.problems.some(x => x.name === "no-leader" && x.node === status.self))
    return t("Changes are disabled until the cluster has a leader");
  return "";
}

export function Frame({ pageOf }: { pageOf: (name: string) => Page }) {
  const me = useMe();
  const place = usePlace();
  const connection = useConnection();
  const { answer: status } = useLive<Status>(statusPath);
  const [isMenuOpen, openMenu] = useState(false);
  const main = useRef<HTMLElement>(null);
  const { isLost } = connection;
  useNamespaces(); // pages are drawn again when names arrive
  const stuck = stuckBy(isLost, status);
  const address = `${place.page}/${place.name}`;

  useEffect(() => openMenu(false), [address]);
  useArrival(main, address);

  useEffect(() => {
    const f = (e: KeyboardEvent) => {
      if (
        e.key !== "/" ||
        (e.target as Element).closest("input, textarea, select, dialog, .cm-host")
      )
        return;
      e.preventDefault();
      (main.current?.querySelector<HTMLElement>(".seek input") ??
        document.querySelector<HTMLElement>(".quick input"))!.focus();
    };
    addEventListener("keydown", f);
    return () => removeEventListener("keydown", f);
  }, []);

  const Page = pageOf(place.page);
  return (
    <Stuck.Provider value={stuck}>
      <a
        class="skip"
        href="#main"
        onClick={e => {
          e.preventDefault();
          main.current?.querySelector<HTMLElement>("h1")?.focus();
        }}
      >
        {t("Skip to content")}
      </a>
      <div class={isLost || connection.paused ? "frame cut" : "frame"} data-page={place.page}>
        <Menu
          page={place.page}
          errors={status?.problems.filter(x => x.severity === "error").length ?? 0}
          isOpen={isMenuOpen}
          onClose={() => openMenu(false)}
        />
        <div>
          {isLost && <LostLine connection={connection} self={me.self} />}
          {!isLost && connection.paused && <PausedLine />}
          {!isLost && stuck && status && <DownLine status={status} />}
          <header class="top">
            <span class="menu-button">
              <Button kind="quiet" onClick={() => openMenu(true)}>
                {t("Menu")}
              </Button>
            </span>
            <Seek />
            <span class="grow" />
            <LiveButton isLost={isLost} isPaused={connection.paused} />
            <NamespaceChoice place={place} />
          </header>
          <main id="main" ref={main}>
            {!mayView(me, place) ? (
              <NoAccess namespace={namespaceOf(place)} />
            ) : (
              <Page key={`${address}${namespaceOf(place)}`} place={place} />
            )}
          </main>
        </div>
      </div>
      <DialogHost />
      <MessageHost />
    </Stuck.Provider>
  );
}
