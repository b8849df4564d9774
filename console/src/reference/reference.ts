/** Starts the API reference, a page of its own next to the console. */
import type { Me } from "../api/me";
import { get } from "../api/node";
import { applyTheme } from "../frame/theme";
import { adapt, contextPathOf, type Description } from "./description";
import { multilineContent, omitEmptyFields, search, type Viewer } from "./plugins";
import { prepareCall, type Call } from "./requests";
import { addTour, tour } from "./tour";

declare const SwaggerUIBundle: (options: object) => Viewer;

const place = document.querySelector("#viewer")!;
const searchDelayMs = 200;

function show(description: Description): void {
  const contextPath = contextPathOf(description);
  adapt(description);
  addTour(description);
  const viewer = SwaggerUIBundle({
    spec: description,
    domNode: place,
    validatorUrl: null,
    queryConfigEnabled: false,
    deepLinking: true,
    docExpansion: "none",
    defaultModelsExpandDepth: -1,
    // The schemas are the only description of the fields.
    defaultModelExpandDepth: 6,
    displayRequestDuration: true,
    plugins: [multilineContent, omitEmptyFields, search, tour],
    requestInterceptor: (call: Call) => prepareCall(call, contextPath),
  });
  const field = document.querySelector<HTMLInputElement>("header input")!;
  let timer = 0;
  field.disabled = false;
  field.addEventListener("input", () => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      viewer.layoutActions.updateFilter(field.value.trim());
    }, searchDelayMs);
  });
}

async function start(): Promise<void> {
  applyTheme();
  const root = document.documentElement;
  root.classList.toggle("dark-mode", root.dataset.theme === "dark");
  const me = await get<Me>("nacre/admin/me");
  // The console asks for the login, and then comes back to the same call.
  if (me.authentication && !me.user)
    location.replace(`./#/reference/${encodeURIComponent(location.hash.slice(1))}`);
  else show(await get<Description>("nacre/admin/openapi.json"));
}

start().catch((failed: unknown) => {
  place.firstElementChild!.textContent = `The reference can't be loaded: ${(failed as Error).message}`;
});
