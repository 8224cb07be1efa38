// Tests importing files by dropping them onto a terminal or picking them in a file dialog.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { page as en } from '../../../src/languages/en/page.ts';
import { givenFiles } from '../../../src/languages/en/page/file-import.ts';
import { enterTerminal, prompted, shows, startSandbox, typeLine, useSite } from '../support/site.ts';

const site = useSite().withoutMotion();

const STACK =
	'services:\r\n  web:\r\n    image: nginx\r\n    configs: [page]\r\nconfigs:\r\n  page:\r\n    file: ./page.html\r\n';

describe('files', () => {
	it("that are dropped on a terminal or chosen by keyboard are saved in its directory, and the stack's command is typed", async () => {
		const page = await site.open('#/sandbox');
		await startSandbox(page, 1, 0);
		await enterTerminal(page, 'mgr1');
		await typeLine(page, 'mkdir site; cd site');
		await prompted(page, 'mgr1');
		await page.evaluate((text) => {
			const data = new DataTransfer();
			data.items.add(new File([`\ufeff${text}`], 'docker-compose.yml'));
			data.items.add(new File(['<h1>hello</h1>'], 'page.html'));
			const place = document.querySelector('[data-terminal="mgr1"] .xterm')!;
			for (const type of ['dragover', 'drop'])
				place.dispatchEvent(new DragEvent(type, { dataTransfer: data, bubbles: true, cancelable: true }));
		}, STACK);
		await shows(page, 'mgr1', /\$ docker stack deploy -c docker-compose\.yml app$/);
		expect(
			await page.evaluate(async () => (await window.swarmlab.run('ls /root/site; docker stack ls -q')).stdout)
		).toBe('docker-compose.yml\npage.html\n');
		await page.keyboard.press('Enter');
		await shows(page, 'mgr1', /Creating service app_web/);

		await prompted(page, 'mgr1');
		const choose = async (name: string, content: Buffer): Promise<void> => {
			await page.getByRole('button', { name: en.terminal.menu }).press('Enter');
			const button = page.getByRole('menuitem', { name: en.terminal.addFiles });
			const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button.press('Enter')]);
			await chooser.setFiles([{ name, mimeType: '', buffer: content }]);
		};
		await choose('picture.yml', Buffer.from([0x89, 0x50, 0x4e, 0x47, 0, 0, 0, 13]));
		await page.getByText(givenFiles.notText('picture.yml')).waitFor();
		await choose('voting.yml', Buffer.from(STACK));
		await shows(page, 'mgr1', /\$ docker stack deploy -c voting\.yml voting$/);
	});

	it('in a folder keep their paths, and the page lists the skipped ones', async () => {
		const top = mkdtempSync(join(tmpdir(), 'swarmlab-folder-'));
		onTestFinished(() => rmSync(top, { recursive: true }));
		const files = {
			'stack.yml': STACK,
			'.env': 'A=1',
			'web/conf/site.conf': 'x',
			'web/logo.png': '\x89PNG\0\0\0\r',
			'.git/HEAD': 'x'
		};
		for (const [name, text] of Object.entries(files)) {
			const path = join(top, 'my app', name);
			mkdirSync(dirname(path), { recursive: true });
			writeFileSync(path, text, 'latin1');
		}
		const page = await site.open('#/sandbox');
		await startSandbox(page, 1, 0);
		await enterTerminal(page, 'mgr1');
		const { x, y } = (await page.locator('[data-terminal="mgr1"] .xterm').boundingBox())!;
		const browser = await page.context().newCDPSession(page);
		const data = { items: [], files: [join(top, 'my app')], dragOperationsMask: 1 };
		for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
			await browser.send('Input.dispatchDragEvent', { type, x: x + 50, y: y + 50, data });
		await shows(page, 'mgr1', /\$ cd 'my app\/'$/);
		await page.getByText(givenFiles.leftOut(['.git', 'my app/web/logo.png'], 0)).waitFor();
		const { stdout } = await page.evaluate(() => window.swarmlab.run("cd 'my app'; find . -type f | sort"));
		expect(stdout).toBe('./.env\n./stack.yml\n./web/conf/site.conf\n');
	});
});
