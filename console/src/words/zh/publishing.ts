/** The syntax check and rollouts. */
export const publishing: Readonly<Record<string, string>> = {
  "Checking the syntax…": "正在检查语法…",
  "The syntax could not be checked.": "未能检查语法。",
  "No syntax errors ({0})": "未发现语法错误（{0}）",
  "Not valid {0}. Line {1}, column {2}: {3}": "不是有效的 {0}。第 {1} 行第 {2} 列：{3}",
  "The data ID has no known extension, so the format setting applies.":
    "Data ID 没有已知的扩展名，因此按所选格式检查。",
  "This namespace refuses broken configurations. You can override that, and the audit log will show it.":
    "该命名空间拒绝有语法错误的配置。您可以强制执行，审计日志会记录该操作。",
  "Submit anyway": "仍然提交",
  "Approve anyway": "仍然批准",
  "{0} with a warning: {1}": "{0} 项有警告：{1}",
  "Check syntax": "检查语法",
  forced: "强制",

  Rollout: "分批发布",
  rollout: "分批发布",
  "In steps": "分批发布",
  "The new version goes to one address, a quarter, and then all. You take each step under Gray versions, and can stop at any time.":
    "新版本依次发给一个地址、四分之一的地址和全部地址。每一批都由您在“灰度版本”中确认，可随时停止。",
  "Start rollout": "开始分批发布",
  "Widen rollout": "扩大分批发布",
  "Finish rollout": "完成分批发布",
  "Stop rollout": "停止分批发布",
  "Started a rollout of {0} (version {1})": "已开始分批发布 {0}（版本 {1}）",
  "No client has the new version yet.": "还没有客户端收到新版本。",
  "The new version reaches {0} of {1} ({2}).": "已发给 {1}中的 {0} 个，共 {2}。",
  "The new version reaches all addresses ({0}).": "已发给全部地址，共 {0}。",
  "Approved by {0}.": "由 {0} 批准。",
  "Before each step, check the health, errors and logs of the applications that have the new version. nacre only sees that they listen, not that they work.":
    "发布下一批之前，请检查已收到新版本的应用的健康状态、错误和日志。nacre 只能看到它们仍在监听，无法判断它们是否正常工作。",
  "This namespace requires reviews, and nobody approved this rollout. Stop it, and submit a draft.":
    "该命名空间需要审批，而这次分批发布未经批准。请先停止，再提交草稿。",
  address: "个地址",
  "all addresses": "全部地址",
  "shared|address": "多个客户端共用",
  "no longer listens": "不再监听",
  "on the published version": "使用正式版本",
  "has the new version": "已收到新版本",
  "No longer listening: {0}": "以下地址不再监听：{0}",
  "The new version may have crashed the application. If so, stop the rollout.":
    "新版本可能导致应用崩溃。如果是，请停止分批发布。",
  "The next step needs the listeners of all nodes.": "需要所有节点的监听者列表，才能发布下一批。",
  "Next step…": "下一批…",
  "Next step": "发布下一批",
  "Widen the rollout of {0}?": "发布 {0} 的下一批？",
  "The new version goes to {0} more of {1}:": "新版本将再发给 {1}中的 {0} 个：",
  "All addresses will get the new version. You can still stop the rollout.":
    "全部地址都将收到新版本。之后仍可停止分批发布。",
  "There are no listeners to select. You can publish to all, or stop the rollout.":
    "没有可选的监听者。您可以全量发布，或停止分批发布。",
  "Rollout widened. Check the applications before you continue.":
    "已发布下一批。继续之前请检查应用。",
  "Publish the rollout of {0} to all clients in {1}?":
    "将 {0} 分批发布的版本发布到 {1} 的全部客户端？",
  "This becomes the published version, and the rollout ends.":
    "该版本将成为正式版本，分批发布随之结束。",
  "{0} will get it now.": "{0}将立即收到。",
  "Stop…|rollout": "停止…",
  "Stop the rollout of {0}?": "停止 {0} 的分批发布？",
  "Applications may keep new values until they restart.": "应用在重启之前可能仍保留新的值。",
  "Rollout stopped. Restart applications that don't recover.":
    "已停止分批发布。未恢复的应用请重启。",
  "This rollout has already ended, so nothing was changed.":
    "这次分批发布已经结束，因此未做任何修改。",

  "A {0} of a new version started {1}. To go back, stop it.":
    "新版本的{0}于 {1}开始。如需回退，请将其停止。",
  "This ends the rollout of {0} immediately.": "此操作会立即结束 {0} 的分批发布。",
  "Its clients lose the version of the rollout.": "其客户端将不再使用分批发布的版本。",
  "To go back, stop the rollout instead.": "如需回退，请停止分批发布。",
  "This content is already the published version, so the rollout would continue.":
    "该内容已是正式版本，因此分批发布会继续。",
  "To go back, stop the rollout": "如需回退，请停止分批发布",
  "rollout started": "分批发布开始",
  "rollout finished": "分批发布完成",
  "rollout stopped": "分批发布停止",
  "rollout replaced": "分批发布被取代",
  "rollout ended": "分批发布结束",
  "started a rollout of {0}": "开始分批发布 {0}",
  "ended a rollout of {0}": "结束了 {0} 的分批发布",
  "Open rollouts": "进行中的分批发布",
  "in {0}, for {1}": "位于 {0}，范围：{1}",
  "Publish to all clients in steps": "分批发布给所有客户端",
  "After the approval, any user who may publish can bring this version to all clients, without another review.":
    "批准后，任何有发布权限的用户都可以将该版本发布给所有客户端，无需再次审批。",
  "Draft {0} was approved. Its rollout waits for the first step.":
    "已批准草稿 {0}，等待发布第一批。",
  "Approved by {0}. The rollout started {1}.": "由 {0} 批准，分批发布于 {1}开始。",
  "View gray versions": "查看灰度版本",
};
