import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { addWords, language } from "../../words/language";

/** Loads the styles and words of this folder, which the first page doesn't need. */
export function WithFiles({ styles, children }: { styles: string; children: ComponentChildren }) {
  const [hasStyles, setStyles] = useState(false);
  const [hasWords, setWords] = useState(language === "en");
  useEffect(() => {
    if (hasWords) return;
    void import("../../words/zh/inspector")
      .then(x => addWords(x.inspector))
      .catch(() => undefined) // English is better than nothing
      .then(() => setWords(true));
  }, []);
  const done = () => setStyles(true);
  return (
    <>
      <link
        rel="stylesheet"
        href={new URL(styles, import.meta.url).href}
        onLoad={done}
        onError={done}
      />
      {hasStyles && hasWords && children}
    </>
  );
}
