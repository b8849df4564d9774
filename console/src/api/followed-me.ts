/** Keeps the user and their permissions up to date. */
import { useEffect, useState } from "preact/hooks";
import { onDenial, refresh, useLive } from "./live";
import { isShutOut, type Me } from "./me";
import { get, onLoginChange } from "./node";
import { claimUnsaved } from "./unsaved";

const mePath = "nacre/admin/me";
const checkEveryMs = 3_000;

export const readMe = (): Promise<Me> => get<Me>(mePath);

/** Returns the user, and what to call after a login. */
export function useFollowedMe(first: Me): [Me, () => Promise<void>] {
  const [me, set] = useState(first);
  const update = async () => {
    const next = await readMe();
    if (next.user) claimUnsaved(next.user);
    set(next);
    if (next.user) refresh();
  };
  const check = () => void readMe().then(set, () => undefined);
  useEffect(() => onLoginChange(() => void update().catch(() => undefined)), []);
  useEffect(() => onDenial(check), []);
  const mayFollow = me.user ? !isShutOut(me) : !me.authentication;
  const live = useLive<Me>(mayFollow ? mePath : undefined).answer;
  // Only a request of its own checks the login, and not just the name.
  useEffect(() => {
    if (live && JSON.stringify(live) !== JSON.stringify(me)) check();
  }, [live]);
  const isWaiting = !mayFollow && (!!me.user || !me.hasAdmin);
  useEffect(() => {
    if (!isWaiting) return;
    const timer = setInterval(() => document.hidden || check(), checkEveryMs);
    return () => clearInterval(timer);
  }, [isWaiting]);
  return [me, update];
}
