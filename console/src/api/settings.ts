/** What this browser remembers of its user: colours, language, namespace, login, unsaved texts. */

type Name = "theme" | "language" | "namespace" | "token";

export function setting(name: Name): string {
  return readKept(localStorageOrNone(), name);
}

export function keep(name: Name, value: string): void {
  writeKept(localStorageOrNone(), name, value);
}

/** Calls `f` when another tab changes a setting. */
export function onSetting(name: Name, f: () => void): void {
  addEventListener("storage", e => {
    if (e.key === `nacre-${name}`) f();
  });
}

/** Unsaved texts. They end with the browser's tab, because they may contain secrets. */
export const drafts = {
  read: (name: string): string | undefined =>
    readKept(sessionStorageOrNone(), `draft-${name}`, undefined),
  write: (name: string, text: string | undefined): void =>
    writeKept(sessionStorageOrNone(), `draft-${name}`, text),
  names: (): string[] =>
    Object.keys(sessionStorageOrNone() ?? {}).flatMap(x => /^nacre-draft-(.*)/s.exec(x)?.[1] ?? []),
};

/** The user who has written the unsaved texts of this tab. */
export const draftOwner = {
  read: (): string => readKept(sessionStorageOrNone(), "owner"),
  write: (user: string): void => writeKept(sessionStorageOrNone(), "owner", user),
};

/** A login at an OIDC provider, while the tab shows the provider's pages. */
export const pendingLogin = {
  read: (): string => readKept(sessionStorageOrNone(), "login"),
  write: (text: string | undefined): void => writeKept(sessionStorageOrNone(), "login", text),
};

// Browsers can forbid both kinds of storage.
function localStorageOrNone(): Storage | undefined {
  try {
    return localStorage;
  } catch {
    return undefined;
  }
}

function sessionStorageOrNone(): Storage | undefined {
  try {
    return sessionStorage;
  } catch {
    return undefined;
  }
}

function readKept(place: Storage | undefined, name: string): string;
function readKept(place: Storage | undefined, name: string, none: undefined): string | undefined;
function readKept(place: Storage | undefined, name: string, none: string | undefined = "") {
  return place?.getItem(`nacre-${name}`) ?? none;
}

function writeKept(place: Storage | undefined, name: string, value: string | undefined): void {
  try {
    if (value === undefined) place?.removeItem(`nacre-${name}`);
    else place?.setItem(`nacre-${name}`, value);
  } catch {
    // The storage is full.
  }
}
