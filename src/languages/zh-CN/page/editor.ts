import type { editor as source } from '../../en/page/editor.ts';

export const editor: typeof source = {
	tab: '文件',
	name: '编辑器'
};
