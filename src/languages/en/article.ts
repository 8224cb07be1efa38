/** Texts for an article's page. */
export const article = {
	basedOn: (source: string): string => `The lessons follow ${source}, so you can read along.`,
	original: 'Open the original',
	begin: (lesson: string): string => `Start “${lesson}”`,
	resume: (lesson: string): string => `Continue “${lesson}”`,
	sections: 'In the article',
	steps: 'Try it here',
	beyond: 'Beyond the article',
	missing: 'This course has no such article'
};

export type ArticleTexts = typeof article;
