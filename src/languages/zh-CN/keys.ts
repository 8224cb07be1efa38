import { DIAGRAM_KEYS } from '../../core/lesson/lesson-types.ts';
import type { KeysTexts } from '../en/keys.ts';

export const keys: KeysTexts = {
	title: '键盘快捷键',
	single:
		'在课程和沙盒里，直接打字会输入到终端。带 Alt 的快捷键大多要在输入框、终端和编辑器之外使用。如果某个符号在你的键盘上要用 AltGr 输入，就按 Alt 加美式键盘上该符号所在的键。',
	mac: '在 Mac 上，Alt 就是 Option。如果 Option 加某个键会输入 @、] 或 ł 这样的字符，就同时按住 Control。粘贴、查找和撤销用 ⌘ 代替 Ctrl。',
	enabled: '在没有终端的页面上，/ 和 ? 不用加 Alt',
	groups: [
		{
			title: '课程和图示',
			rows: [
				['Alt+[ ]', '上一步；完成当前步骤后，进入下一步'],
				['Alt+PgUp PgDn', '同上，适用于任何键盘布局，输入时也能用'],
				['PgUp PgDn', '观看演示时：后退或前进一步'],
				['Enter', '在命令上：运行这条命令'],
				['1–4', '在问题里：选择答案'],
				['Alt+H', '显示下一条提示'],
				[`Alt+${DIAGRAM_KEYS}`, '切换图示'],
				['Alt+X', '以文字显示图示'],
				['Alt+B', '显示当前故障'],
				['Alt+Z', '最大化图示或终端，按 Esc 还原'],
				['Alt+L G M W', '转到课程、图示、时间线、说明'],
				['Alt+O', '打开编辑器'],
				['Alt+/', '搜索课程和术语'],
				['Alt+?', '显示键盘快捷键']
			]
		},
		{
			title: '时间',
			rows: [
				['Alt+P', '播放或暂停'],
				['Alt+,', '后退到上一个事件'],
				['Alt+.', '前进到下一个事件'],
				['Ctrl+Z', '撤销上一条命令或故障；加 Shift 则重做'],
				['End 或 Esc', '回到现在']
			]
		},
		{
			title: '终端',
			rows: [
				['Alt+T，再按 1–9', '打开某台机器的终端'],
				['Esc Esc，再按 Tab', '离开终端'],
				['Ctrl+C', '中断正在执行的命令'],
				['Shift+← →', '左右滚动较宽的表格'],
				['Shift+↑ ↓', '选择整行'],
				['Alt+R', '以文本形式阅读最近的输出，在终端里也能用'],
				['Ctrl+Shift+C', '复制选中的内容，或上一条命令的输出'],
				['Ctrl+V', '粘贴'],
				['F2', '插入其他终端显示的令牌或加入命令']
			]
		},
		{
			title: '编辑器',
			rows: [
				['Esc Tab', '离开编辑器'],
				['Tab', '增加缩进；加 Shift 减少缩进'],
				['Ctrl+Space', '在 stack 文件中补全键和值'],
				['Ctrl+F', '查找和替换'],
				['Ctrl+Z', '撤销输入']
			]
		}
	],
	close: '关闭'
};
