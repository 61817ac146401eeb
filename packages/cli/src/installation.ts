/** The root directory of the installation: a checkout, or the package `moldau`. */
export const installation = new URL('../../../', import.meta.url);
