import type { editor as source } from '../../en/page/editor.ts';

export const editor: typeof source = {
	tab: '文件',
	name: '编辑器',
	keys: [
		['Esc Tab', '离开编辑器'],
		['Tab', '增加缩进；加 Shift 减少缩进'],
		['Ctrl+Space', '在 stack 文件中补全键和值'],
		['Ctrl+F', '查找和替换'],
		['Ctrl+Z', '撤销输入']
	]
};
