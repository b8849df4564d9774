/** Changes to Swagger UI, with the types of the few parts that they use. */

/** A map or list of Immutable.js. */
export interface Collection {
  size: number;
  get(key: string): Collection;
  getIn(path: string[]): string | undefined;
  set(key: string, value: Collection): Collection;
  delete(key: string): Collection;
  sortBy(f: (value: Collection) => number): Collection;
  map(f: (value: Collection, key: string) => Collection): Collection;
  filter(f: (value: Collection) => boolean): Collection;
}

export interface Viewer {
  React: { createElement(type: unknown, props: object, ...children: unknown[]): unknown };
  layoutActions: { updateFilter(text: string): void };
  layoutSelectors: { currentFilter(): string | boolean | undefined };
  specSelectors: { taggedOperations(): Collection };
}

interface EmptyChoice {
  isIncluded: boolean;
  isDisabled: boolean;
  onChange(isIncluded: boolean): void;
}

/** The viewer's own boxes start checked, and all their labels belong to the first one. */
export const omitEmptyFields = ({ React }: Viewer) => ({
  components: {
    ParameterIncludeEmpty: (x: EmptyChoice) =>
      React.createElement(
        "label",
        { className: "parameter__empty_value_toggle" },
        React.createElement("input", {
          type: "checkbox",
          disabled: x.isDisabled,
          checked: x.isIncluded && !x.isDisabled,
          onChange: () => x.onChange(!x.isIncluded),
        }),
        "Send empty value",
      ),
  },
});

interface TextField {
  /** The name of the parameter. */
  description?: string;
  value?: string;
  disabled?: boolean;
  onChange(value: string): void;
}

/** An input would turn the line breaks of a configuration or a prompt into spaces. */
export const multilineContent = ({ React }: Viewer) => ({
  wrapComponents: {
    JsonSchema_string: (original: unknown) => (x: TextField) =>
      x.description === "content" || x.description === "template"
        ? React.createElement("textarea", {
            placeholder: x.description,
            value: x.value ?? "",
            disabled: x.disabled,
            onChange: (e: { target: HTMLTextAreaElement }) => x.onChange(e.target.value),
          })
        : React.createElement(original, x),
  },
});

const searched = [["method"], ["path"], ["operation", "summary"], ["operation", "operationId"]];

/** The topics with their calls that contain all words of `text`. */
function opsFilter(topics: Collection, text: string): Collection {
  const words = text.toLowerCase().split(/\s+/);
  const matches = (topic: string) => (call: Collection) => {
    const all = [topic, ...searched.map(x => call.getIn(x))].join(" ").toLowerCase();
    return words.every(x => all.includes(x));
  };
  return topics
    .map((x, topic) => x.set("operations", x.get("operations").filter(matches(topic))))
    .filter(x => x.get("operations").size > 0);
}

export type IsShown = (key: string[], byDefault: unknown) => boolean;

/** The page has its own search field. During a search, all topics are open. */
export const search = {
  fn: { opsFilter },
  components: { FilterContainer: () => null },
  wrapComponents: {
    InfoContainer: (original: unknown, viewer: Viewer) => (props: object) =>
      viewer.layoutSelectors.currentFilter() ? null : viewer.React.createElement(original, props),
    operations: (original: unknown, viewer: Viewer) => (props: object) =>
      viewer.specSelectors.taggedOperations().size > 0
        ? viewer.React.createElement(original, props)
        : viewer.React.createElement("p", { role: "status" }, "No call matches your search."),
  },
  statePlugins: {
    layout: {
      wrapSelectors: {
        isShown:
          (original: IsShown, viewer: Viewer) =>
          (_state: unknown, key: string[], byDefault: unknown) =>
            (key[0] === "operations-tag" && !!viewer.layoutSelectors.currentFilter()) ||
            original(key, byDefault),
      },
    },
  },
};
