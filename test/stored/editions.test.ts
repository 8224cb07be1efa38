import { expect, it } from 'vitest';
import { savedEditions } from '../../src/site/editions.ts';
import { casesOf } from './releases.ts';

it.each(casesOf<string>('editions'))('%s still has the edition that hand-ins name', (_, { name, expected }) => {
	expect(savedEditions(name).map((edition) => edition.name)).toContain(expected);
});
