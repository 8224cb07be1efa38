import { render } from 'svelte/server';
import { expect, test } from 'vitest';
import CodeWords from '../../../src/app/ui/widgets/CodeWords.svelte';

test.each([
	['traefik.http.routers.shop.rule=Host(`shop.example.com`)', 'Host(`shop.example.com`)'],
	['--certificatesresolvers.le.acme.storage=/certs/acme.json', '/certs/acme.json']
])('%s wraps before its value, and not inside it', (text, value) => {
	const { body } = render(CodeWords, { props: { text } });
	const pieces = [...body.matchAll(/<span[^>]*>([^<]*)/g)].map(([, piece]) => piece);
	expect([pieces.join(''), pieces.at(-1)]).toEqual([text, value]);
});
