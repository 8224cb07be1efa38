import type { ArticleTexts } from '../en/article.ts';

export const article: ArticleTexts = {
	basedOn: (source) => `课程依据${source}编写，你可以边读边做。`,
	original: '打开原文',
	begin: (lesson) => `开始学习“${lesson}”`,
	resume: (lesson) => `继续学习“${lesson}”`,
	sections: '原文章节',
	steps: '对应的练习',
	beyond: '原文之外',
	missing: '课程里没有这篇文章'
};
