import type { PageTexts } from '../../en/page.ts';
import { list } from './phrases.ts';

export const terminal: Pick<PageTexts, 'terminal' | 'panes'> = {
	terminal: {
		label: (machine) => `${machine} 的终端`,
		ofCopy: '这里是你自己的命令。测试运行的命令列在目标下方。',
		leave: '按两次 Esc 再按 Tab 离开',
		newOutput: '有新输出',
		down: 'Docker 已停止',
		noPower: '已断电',
		paused: '已暂停',
		machines: '机器',
		allMachines: (machines) => `全部 ${machines} 台机器`,
		input: (machine) => `要在 ${machine} 上运行的命令`,
		send: '运行',
		earlier: '上一条命令',
		later: '下一条命令',
		chips: '可以接着输入的内容',
		signs: '数字和符号',
		space: '空格',
		deleteWord: '删除一个词',
		menu: '终端菜单',
		editorWidth: '编辑器宽度',
		beyond: {
			more: '右侧还有内容',
			right: (columns) => (columns.length === 0 ? '右侧还有内容' : `右侧还有内容：${columns.join('、')}`),
			left: '向左滚动',
			below: (lines) => `下面还有 ${lines} 行`,
			above: (lines) => `上面还有 ${lines} 行`
		},
		punctuation: (chinese, found, needs) => {
			if (needs.length > 0)
				return chinese
					? `这一行含有中文标点。命令行不会把全角的 ${list(found)} 当成半角的 ${list(needs)}。`
					: `这一行含有特殊的引号或破折号。命令行不会把 ${list(found)} 当成 ${list(needs)}。`;
			return chinese
				? '这一行含有全角的空格、字母或数字，命令行只能识别半角字符。'
				: '这一行含有命令行无法识别的字符。';
		},
		prompt: (prompt) => `你把提示符“${prompt}”也复制进来了，它不是命令的一部分。`,
		fixPunctuation: '改正',
		addFiles: '添加文件',
		copy: '复制输出',
		copied: (lines) => `已复制 ${lines} 行。`,
		nothingToCopy: '还没有可复制的内容。执行一条命令后就可以复制了。',
		notCopied: '浏览器不允许本页面复制文本。选中文本后，可以用浏览器菜单里的“复制”。',
		insertCommand: (machine, isForManagers) => `插入 ${machine} 显示的${isForManagers ? '管理节点' : ''}加入命令`,
		insertKey: (machine) => `插入 ${machine} 显示的解锁密钥`,
		insertToken: (machine) => `插入 ${machine} 显示的令牌`,
		starting: (machines) => `正在启动 ${machines} 台机器…`,
		catchingUp: '正在恢复集群。现在输入的内容会在恢复后执行。',
		replaying: (done, commands) => `正在重放命令（${done}/${commands}）`
	},
	panes: { web: '浏览器' }
};
