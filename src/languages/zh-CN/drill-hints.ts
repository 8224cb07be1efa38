import type { hintFindings as english } from '../../core/drill/english/hint-findings.ts';

const listed = (names: string): string => `\`${names.replaceAll(' ', '`、`')}\``;
const SKIPPED = '这条提示已被跳过。';
const VALUES: Readonly<Record<string, string>> = {
	starts: '写一个带单位的时间，最长 10 分钟，比如 `40s` 或 `1m30s`。',
	data: '列出容器里的绝对路径，比如 `[/srv/files]`；没有数据就写 `[]`。',
	accept: '列出要接受的问题类型，比如 `[ignored-key]`；也可以写上理由：`ignored-key: 你的理由`。'
};

export const hintFindings: typeof english = {
	unknownHint: ({ name, detail }) => [`演练不认识 \`${name}\`。`, SKIPPED, `这里可以写：${listed(detail)}。`],
	hintValue: ({ name, detail }) => [
		`\`${name}\` 的值写得不对。`,
		SKIPPED,
		detail === '' ? (VALUES[name] ?? '只能写 `true` 或 `false`。') : `这里要写键值对，可用的键有：${listed(detail)}。`
	],
	hintPlace: () => [
		'Docker 不允许把 `x-swarmlab` 写在这里。',
		'',
		'把它写在服务里，和 `image` 同级，或者写在文件顶层。'
	],
	hintVersion: () => [
		'在这个 `version` 下，Docker 不接受 `x-swarmlab`。',
		'`x-` 开头的键从 3.4 起才能写在文件顶层，从 3.7 起才能写在服务里。',
		'把 `version` 改成 `"3.7"` 或更高。'
	]
};
