/** Starts the console: finds out who uses it, and shows the login or the page of the address. */
import { render } from "preact";
import { prefetch } from "./api/live";
import { readMe, useFollowedMe } from "./api/followed-me";
import { isShutOut, MeContext, type Me } from "./api/me";
import { followOtherTabs, hasToken, Refusal } from "./api/node";
import { claimUnsaved, guardUnsaved, leaveBriefly } from "./api/unsaved";
import { Frame } from "./frame/frame";
import { Login } from "./frame/login";
import { NoPermissions } from "./frame/no-permissions";
import { followNacosAddress, readPlace } from "./frame/place";
import { continueProviderLogin } from "./frame/provider-return";
import { applyTheme } from "./frame/theme";
import { pageOf, prepare } from "./pages/all";
import { overviewReads } from "./pages/find/reads";
import { loadWords, t } from "./words/language";

function Console({ first, complaint }: { first: Me; complaint: string }) {
  const [me, update] = useFollowedMe(first);
  const hasExpired = hasToken() ? t("Your session has expired. Log in again.") : "";
  return (
    <MeContext.Provider value={me}>
      {me.authentication && !me.user ? (
        <main>
          <Login firstComplaint={complaint || hasExpired} onLogin={update} />
        </main>
      ) : me.user && isShutOut(me) ? (
        <main>
          <NoPermissions user={me.user} />
        </main>
      ) : (
        <Frame key={me.user} pageOf={pageOf} />
      )}
    </MeContext.Provider>
  );
}

/** Without a login, reads would only fill the audit log with refusals. */
const mayRead = () => hasToken() || document.documentElement.dataset.authentication === "off";

async function start(): Promise<void> {
  applyTheme();
  followNacosAddress();
  followOtherTabs();
  guardUnsaved();
  const { page } = readPlace(location.hash);
  prepare(page);
  if (page === "" && mayRead()) prefetch(Object.values(overviewReads));
  try {
    const words = loadWords();
    const complaint = await continueProviderLogin(words);
    const [me] = await Promise.all([readMe(), words]);
    if (me.user) claimUnsaved(me.user);
    render(<Console first={me} complaint={complaint} />, document.body);
  } catch (failed) {
    // The node has just answered with this page, so it is stopping or starting.
    const text = failed instanceof Refusal ? failed.message : String(failed);
    render(<p class="answer blank">{text}</p>, document.body);
    setTimeout(() => leaveBriefly(), 3000);
  }
}

void start();
