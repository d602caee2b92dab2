import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  {
    files: ['theme/*.js'],
    languageOptions: {sourceType: 'script', globals: {...globals.browser, lunr: 'readonly', manual: 'readonly'}},
  },
];
