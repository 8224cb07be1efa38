// Collects one sample of each shape of API response during the tests. Afterwards, global.ts validates the samples against
// Docker's API specification.
import { afterAll, expect, inject } from 'vitest';
import { setResponseHook } from '../../../src/core/api/response-hook.ts';
import { HAS_DESCRIPTION } from '../api-description/description.ts';
import { Listening } from './listening.ts';

const listening = new Listening();
if (HAS_DESCRIPTION) setResponseHook(listening.listener);

afterAll(() => listening.save(inject('apiAnswers'), expect.getState().testPath ?? ''));
