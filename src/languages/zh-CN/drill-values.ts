import { codeOf, type valueFindings as english } from '../../core/drill/english/value-findings.ts';
import type { MessageParams } from '../../core/drill/report.ts';

const changed = ({ name }: MessageParams): string => `YAML 改变了 \`${name}\` 的值。`;
const QUOTE = '给这个值加上引号。';
const SYNTAX: Readonly<Record<string, string>> = { '!': '类型标记', '&': '锚点', '#': '注释' };

function signName(sign: string): string {
	if (sign === '\t') return '制表符';
	if (sign === '\u00a0') return '不换行空格';
	if (/\p{Zs}/u.test(sign)) return '特殊的空格';
	return /\p{Default_Ignorable_Code_Point}/u.test(sign) ? '不可见字符' : `字符 \`${sign}\``;
}

export const valueFindings: typeof english = {
	lookalike: ({ name, detail, count }) => [
		`这一行里有${signName(name)}（${codeOf(name)}）。`,
		`Docker 不接受这个文件，报错是：“${detail}”。`,
		`删掉它，再用英文输入法重新输入。${count === 0 ? '' : `另有 ${count} 行也有这类字符。`}`
	],
	readAsNumber: (facts) => [changed(facts), `它被当成了数字，所以 Docker 收到的是 \`${facts.detail}\`。`, QUOTE],
	readAsDate: (facts) => [changed(facts), `它被当成了日期，所以 Docker 收到的是 \`${facts.detail}\`。`, QUOTE],
	readAsNull: (facts) => [
		changed(facts),
		`\`${facts.detail}\` 表示没有值，所以 Docker 收不到这段文字。`,
		'给它加上引号；如果本来就不需要值，留空即可。'
	],
	readAsSyntax: (facts) => [
		changed(facts),
		`以 \`${facts.detail}\` 开头的词会被当成${SYNTAX[facts.detail] ?? ''}，所以 Docker 收不到它。`,
		QUOTE
	],
	readAsEscape: (facts) => [
		changed(facts),
		'在双引号里，反斜杠和后面的字母会变成别的字符，比如制表符。',
		'改用单引号。'
	],
	readAsOctal: (facts) => [
		changed(facts),
		`以 0 开头的数字是八进制，所以 Docker 收到的是 ${facts.detail}。`,
		'去掉开头的 0。'
	],
	readAsDefault: ({ name }) => [
		`Docker 在这里不会读取 \`${name}\`。`,
		'它把连字符后面的文字当成了默认值，即使设置了变量，也会用这段文字。',
		'去掉提示信息里的连字符。'
	],
	decimalMode: ({ detail }) => [
		`\`mode: ${detail}\` 会给文件设置错误的权限。`,
		`不以 0 开头的数字是十进制，所以文件的权限会是 ${Number(detail).toString(8)}。`,
		`改成 \`0${detail}\`。`
	],
	unreadEnvFile: ({ name, count }) => [
		'`docker stack deploy` 不会读取 `.env`。',
		`演练从里面读取了 \`${name}\`${count === 0 ? '' : ` 和另外 ${count} 个变量`}，但 Docker 只会使用 shell 里的变量。`,
		'部署前先导出变量，并用 `${NAME:?}` 把它们设为必填。如果你已经这样做了，就在文件顶层的 `x-swarmlab` 里接受这个问题。'
	]
};
