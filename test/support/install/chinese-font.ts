import { spawnSync } from 'node:child_process';
import { aptInstall } from './apt-install.ts';

/** Without a Chinese font, browsers draw narrower boxes, which hides layout faults. macOS and Windows come with one. */
export function provideChineseFont(): boolean {
	if (process.platform !== 'linux' || spawnSync('fc-list', [':lang=zh']).stdout?.length > 0) return true;
	return aptInstall('a Chinese font', [['fontconfig', 'fonts-noto-cjk']]);
}
