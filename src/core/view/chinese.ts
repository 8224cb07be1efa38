import { SENTENCES } from './explain.ts';
import { EXPLAIN_ZH_CN } from './explain/zh-CN.ts';
import { WORDS } from './words/words.ts';
import { zhCN } from './words/zh-CN.ts';

/** Adds the Chinese texts of diagrams and explanations. Call it before you ask for them. */
export function addChinese(): void {
	WORDS['zh-CN'] = zhCN;
	SENTENCES['zh-CN'] = EXPLAIN_ZH_CN;
}
