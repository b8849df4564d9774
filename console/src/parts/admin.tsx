/** Actions that need an administrator's login, also while authentication is off. */
import type { ComponentProps } from "preact";
import { useMe } from "../api/me";
import { go, to } from "../frame/place";
import { t } from "../words/language";
import { Act } from "./act";
import { Command } from "./basics";
import { Ask, openDialog } from "./dialog";

/** The address of a login that returns to this page. */
export const toLogin = (): string => to("login", "", { back: location.hash });

export const AdminSteps = () =>
  useMe().hasAdmin ? (
    <p>{t("Log in as an administrator to continue.")}</p>
  ) : (
    <>
      <p>{t("No administrator exists yet. Create one on the node's host:")}</p>
      <Command text="sudo nacre password nacos" />
      <p>{t("Then log in as nacos.")}</p>
    </>
  );

const AdminDialog = () => (
  <Ask
    title={t("Administrator required")}
    confirm={t("Log in")}
    act={() => Promise.resolve(go(toLogin()))}
  >
    <p class="soft">{t("This action needs an administrator, even without authentication.")}</p>
    <AdminSteps />
  </Ask>
);

/** An `Act` that asks for the login first. `Me.admin` can't tell: it is true without authentication. */
export function AdminAct(props: ComponentProps<typeof Act>) {
  const { user } = useMe();
  return <Act {...props} {...(!user && { onClick: () => openDialog(<AdminDialog />) })} />;
}
