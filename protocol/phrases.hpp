#pragma once

/// Refusals that the console, commands or other sites recognise by their words. Don't reword them:
/// the caller may be of another release. The console's patterns are in `console/src/api/node.ts`.
namespace nacre::phrases {

inline constexpr auto no_login = "user not found!";
inline constexpr auto no_login_v3 = "User not found!";
inline constexpr auto token_invalid = "token invalid!";
inline constexpr auto token_expired = "token expired!";
inline constexpr auto no_permission = "authorization failed!";
inline constexpr auto logins_ended = "delete user ok! Their logins have ended.";
inline constexpr auto cas_failed = "Cas publish fail, server md5 may have changed.";
inline constexpr auto config_changed = "the configuration has another md5";
inline constexpr auto mcp_server_changed = "the MCP server has another md5";
inline constexpr auto ready_without_writes = "OK, but replicated writes fail: ";
inline constexpr auto has_existed = "has existed";

/// Must be the start of its message.
inline constexpr auto web_pages_from = "web pages from ";

/// Other refusals of a review with status 403 need the word "draft" too. Without it, the console
/// asks for a new login.
inline constexpr auto own_draft = "another user must approve a draft, not its author";

} // namespace nacre::phrases
