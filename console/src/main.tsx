/** Starts the console: finds out who uses it, and shows the login or the page of the address. */
import { render } from "preact";
import { useEffect, useState } from "preact/hooks";
import { MeContext, type Me } from "./api/me";
import { get, onLoginEnd, Refusal } from "./api/node";
import { Frame } from "./frame/frame";
import { Login } from "./frame/login";
import { applyTheme } from "./frame/theme";
import { readPlace } from "./frame/place";
import { continueProviderLogin } from "./frame/provider-return";
import { pageOf, prepare } from "./pages/all";
import { loadWords } from "./words/language";

const readMe = () => get<Me>("nacre/admin/me");

function Console({ first, complaint }: { first: Me; complaint: string }) {
  const [me, set] = useState(first);
  useEffect(
    () =>
      onLoginEnd(() => {
        readMe().then(set, () => undefined);
      }),
    [],
  );
  return (
    <MeContext.Provider value={me}>
      {me.authentication && !me.user ? (
        <main>
          <Login firstComplaint={complaint} onLogin={async () => set(await readMe())} />
        </main>
      ) : (
        <Frame pageOf={pageOf} />
      )}
    </MeContext.Provider>
  );
}

async function start(): Promise<void> {
  applyTheme();
  prepare(readPlace(location.hash).page);
  try {
    const words = loadWords();
    const complaint = await continueProviderLogin(words);
    const [me] = await Promise.all([readMe(), words]);
    render(<Console first={me} complaint={complaint} />, document.body);
  } catch (failed) {
    // The node has just answered with this page, so it is stopping or starting.
    const text = failed instanceof Refusal ? failed.message : String(failed);
    render(<p class="answer blank">{text}</p>, document.body);
    setTimeout(() => location.reload(), 3000);
  }
}

void start();
