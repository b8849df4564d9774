import js from "@eslint/js";
import tseslint from "typescript-eslint";

// --- pages follow the node ---

const message = "Pages follow the node: read with useLive.";
const pages = names => names.map(x => `src/pages/${x}`);

/** Exceptions for `useRead`. */
const snapshots = pages([
  // Versions that can't change.
  "ai/resource-content.tsx",
  "configurations/{history,rollback}.tsx",
  // Dialogs, whose action is based on what they show.
  "configurations/{publish,remove,rollout}.tsx",
]);

/** Exceptions for requests that read: downloads, and steps of an action, such as a rebase. */
const actions = pages([
  "access/{lists.ts,namespaces.tsx}",
  "ai/{mcp-server.ts,prompt-dialog.tsx,release-dialogs.tsx,resources.ts}",
  "all.tsx",
  "configurations/{list.tsx,rollouts.ts,transfer.ts,versions.ts}",
  "operation/bridges.tsx",
  "review/setting.tsx",
  "services/{changes/overrides.ts,settings/stored.ts}",
]);

/** Exceptions for effects that wait: for files of the console, previews, and a version by its MD5. */
const waitingEffects = pages([
  "all.tsx",
  "configurations/{gray,preview,syntax}.tsx",
  "inspector/with-files.tsx",
  "services/changes/effects.tsx",
]);

/** A rule of its own for each, because the options of `no-restricted-syntax` replace each other. */
function forbidInPages(name, selector, exceptions) {
  const create = context => ({ [selector]: node => context.report({ node, message }) });
  return {
    files: pages(["**/*.{ts,tsx}"]),
    ignores: exceptions,
    plugins: { [name]: { rules: { forbidden: { create } } } },
    rules: { [`${name}/forbidden`]: "error" },
  };
}

export default tseslint.config(
  { ignores: ["node_modules"] },
  js.configs.recommended,
  {
    files: ["src/**/*.{ts,tsx}"],
    extends: [tseslint.configs.strictTypeChecked],
    languageOptions: { parserOptions: { projectService: true } },
    rules: {
      eqeqeq: ["error", "smart"],
      "no-restricted-properties": [
        "error",
        ...["innerHTML", "outerHTML", "insertAdjacentHTML"].map(property => ({
          property,
          message: "Names come from strangers: insert them as text.",
        })),
      ],
      "no-restricted-syntax": [
        "error",
        {
          selector: "JSXAttribute[name.name='dangerouslySetInnerHTML']",
          message: "Names come from strangers: insert them as text.",
        },
      ],
      "@typescript-eslint/restrict-template-expressions": ["error", { allowNumber: true }],
      "@typescript-eslint/no-confusing-void-expression": "off",
      "@typescript-eslint/no-non-null-assertion": "off",
      "@typescript-eslint/no-unnecessary-type-parameters": "off",
    },
  },
  forbidInPages("snapshot", "ImportSpecifier[imported.name='useRead']", snapshots),
  forbidInPages(
    "read",
    "ImportSpecifier[imported.name=/^get(Value)?$/], CallExpression[callee.name='fetch'], " +
      "CallExpression[callee.name='send'][arguments.0.value='GET']",
    actions,
  ),
  forbidInPages(
    "waiting-effect",
    "CallExpression[callee.name=/^use(Layout)?Effect$/] " +
      ":matches(AwaitExpression, MemberExpression[property.name='then'])",
    waitingEffects,
  ),
  {
    files: ["*.mjs", "*.js", "licences/*.mjs", "tests/**/*.mjs"],
    languageOptions: {
      globals: Object.fromEntries(
        [
          "process",
          "console",
          "URL",
          "URLSearchParams",
          "document",
          "window",
          "location",
          "fetch",
          "localStorage",
        ].map(x => [x, "readonly"]),
      ),
    },
  },
);
