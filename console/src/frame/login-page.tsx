/** The login for people who manage users while authentication is off. */
import { leaveBriefly } from "../api/unsaved";
import { Login } from "./login";
import { to } from "./place";

export const LoginPage = () => (
  <Login
    onLogin={() => {
      location.hash = to("users");
      leaveBriefly();
      return Promise.resolve();
    }}
  />
);
