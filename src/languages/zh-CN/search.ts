import type { SearchTexts } from '../en/search.ts';

export const search: SearchTexts = {
	try: '输入一个词，例如“令牌”“回滚”，或者命令的一部分。',
	terms: '术语',
	steps: '课程',
	count: (terms, steps) => `找到 ${terms} 个术语、${steps} 个步骤`,
	none: (typed) => `没有找到“${typed}”，换个词试试。`,
	explained: '用到这个术语的步骤',
	back: '返回搜索结果',
	close: '关闭搜索'
};
