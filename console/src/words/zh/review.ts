export const review = {
  // Submitting
  "When is it published?": "何时发布？",
  "At a certain time": "定时发布",
  "With the approval": "审批通过后立即发布",
  Now: "立即",
  "This time has passed.": "该时间已过。",
  "In the time zone of this browser: {0}": "按本浏览器的时区：{0}",
  "Submit for review": "提交审批",
  "Submit for review…": "提交审批…",
  "Submitted for review: {0}": "已提交审批：{0}",
  draft: "份草稿",
  "This namespace requires a review. Nothing changes until another user approves this.":
    "该命名空间需要审批。在其他用户批准之前，配置不会改变。",
  "Message for the approver and the history": "变更说明（供审批人查看，并写入历史）",
  "{0} get it as well. The gray version stays until you remove it.":
    "{0}也将获得该版本。灰度版本会保留，直到您将其删除。",

  // States and proposals
  "waits for approval": "待审批",
  scheduled: "已定时",
  "carried out": "已执行",
  rejected: "已驳回",
  withdrawn: "已撤回",
  "not published": "未能发布",
  outdated: "已过期",
  "Remove the gray version {0}": "删除灰度版本 {0}",
  "Remove the configuration": "删除配置",
  "Publish to all clients": "发布给所有客户端",
  "Publish to some addresses": "发布给部分地址",
  "Publish to clients with the tag {0}": "发布给带有标签 {0} 的客户端",

  // The list
  Drafts: "草稿审批",
  Draft: "草稿",
  "Draft {0}": "草稿 {0}",
  "Draft {0} by {1}": "{1} 的草稿 {0}",
  Author: "提交人",
  "Publish at": "发布时间",
  "open draft": "份未完成的草稿",
  "Open drafts": "未完成",
  "Closed drafts": "已结束",
  "{0} in {1}: {2} waiting for approval, {3} scheduled.":
    "{1} 中有 {0}：{2} 份待审批，{3} 份已定时。",
  "No draft is open in {0}.": "{0} 中没有未完成的草稿。",
  "{0} requires no review, so changes are published directly.": "{0} 无需审批，变更会直接发布。",
  "Other namespaces with open drafts:": "其他有未完成草稿的命名空间：",
  "With a review, the editor submits a draft, and another user approves it. Administrators switch it on under {0}.":
    "开启审批后，编辑器会提交草稿，由其他用户批准。管理员可在{0}页面开启。",
  "A review needs users who log in, but authentication is off.": "审批需要用户登录，但鉴权未开启。",

  // One draft
  "There is no draft {0}.": "草稿 {0} 不存在。",
  "Only the latest closed drafts are kept.": "已结束的草稿只保留最近的部分。",
  "The configuration has changed since this was submitted, so it can't be published.":
    "提交之后配置已被修改，该草稿无法发布。",
  "A user other than {0} must approve it.": "需要由 {0} 以外的用户批准。",
  "A user other than {0} must approve it. It is meant for {1}.":
    "需要由 {0} 以外的用户批准。计划于 {1} 发布。",
  "{0} approved it {1}. It will be published at {2}.": "{0} 于{1}批准，将于 {2} 发布。",
  "{0} approved it, and it was carried out {1}.": "{0} 已批准，已于{1}执行。",
  "{0} rejected it {1}.": "{0} 于{1}驳回。",
  "{0} withdrew it {1}.": "{0} 于{1}撤回。",
  "{0} approved it, but it could not be published at {1}.": "{0} 已批准，但未能于 {1} 发布。",
  "{0} submitted it {1}.": "{0} 于{1}提交。",
  "Reason: {0}": "原因：{0}",
  "See the change in the history": "在历史中查看该变更",
  "Edit it again": "重新编辑",
  "approved by {0}": "由 {0} 批准",

  // Decisions
  Approve: "批准",
  "Approve…": "批准…",
  "Approve the change of {0} in {1}?": "批准对 {1} 中 {0} 的变更？",
  "Draft {0} is scheduled for {1}": "草稿 {0} 将于 {1} 发布",
  "Draft {0} was approved and carried out": "草稿 {0} 已批准并执行",
  Reject: "驳回",
  "Reject…": "驳回…",
  "Reject draft {0}?": "驳回草稿 {0}？",
  "Reason for the author": "驳回原因（供提交人查看）",
  "Draft {0} was rejected": "草稿 {0} 已驳回",
  Withdraw: "撤回",
  "Withdraw…": "撤回…",
  "Withdraw draft {0}?": "撤回草稿 {0}？",
  "Draft {0} was withdrawn": "草稿 {0} 已撤回",
  "It will not be published, and can't be opened again.": "该草稿不会发布，也无法重新打开。",

  // The setting
  Review: "审批",
  "Review…": "审批…",
  "Review in {0}": "{0} 的发布审批",
  Required: "需要审批",
  "Not required": "无需审批",
  "Require a review": "开启审批",
  "{0} requires a review": "{0} 已开启审批",
  "{0} requires no review": "{0} 已关闭审批",
  "Configurations only change by drafts that a second user approves. Everything else is refused: applications that publish, imports, copies and bridges.":
    "配置只能通过经第二位用户批准的草稿来修改。其他方式都会被拒绝，包括应用发布、导入、复制和桥接。",
  "Users publish directly again. Drafts stay, and scheduled ones will be published.":
    "用户可再次直接发布。草稿会保留，已定时的草稿仍会发布。",
  "Exempt users": "免审批用户",
  "Exempt groups": "免审批分组",
  "They publish directly, as Dubbo must. Separated by commas.":
    "这些用户可直接发布（例如 Dubbo），用逗号分隔。",
  "Configurations of these groups need no review.": "这些分组的配置无需审批。",

  // The audit log
  "Submit a draft": "提交草稿",
  "Approve a draft": "批准草稿",
  "Reject a draft": "驳回草稿",
  "Withdraw a draft": "撤回草稿",
  "Carry out a draft": "执行草稿",
  "Switch a review off": "关闭审批",
  "by {0}, approved by {1}": "由 {0} 提交，{1} 批准",
};
