import type { CleaningTexts } from '../en/cleaning.ts';

export const cleaning: CleaningTexts = {
	searching: '正在查找你的密码…',
	none: 'Swarmlab 没有发现你的密码。',
	replaced: (count, all) => (count === all ? `已替换 ${count} 个值` : `${all} 个值中已替换 ${count} 个`),
	choose: '这些值可能是密码，所以别人看到的是 xxxxxxx1 这样的占位符。勾选的值会原样保留。',
	after: (label) => `（在 ${label} 之后）`,
	unchecked: '（其中 Swarmlab 无法检查的部分）',
	cancel: '取消',
	needed: {
		title: (count) => (count === 1 ? '要保留这个值吗？' : '要保留这些值吗？'),
		session: (count) =>
			`下面${count === 1 ? '这个' : '这些'}值可能是密码，但替换之后，重放的结果会不一样。确定不用保密再选择保留。`,
		work: (count) =>
			`下面${count === 1 ? '这个' : '这些'}值可能是密码，但替换之后，作业的重放结果会不一样，可能因此丢分。确定可以让老师看到再选择保留。`,
		keep: () => '原样保留',
		withhold: () => '仍然替换'
	},
	failed: {
		title: 'Swarmlab 没能检查作业里有没有密码',
		text: '你可以稍后再试，也可以不检查就继续。继续的话，文件里会有你输入过的全部内容，包括密码。',
		yes: '不检查，继续',
		no: '取消'
	}
};
