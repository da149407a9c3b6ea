namespace ClusterPanel.Web.Tests;

/// <summary>The checkout from which the tests were built.</summary>
internal static class SourceTree
{
    public static IEnumerable<string> Sources(string project) =>
        Directory
            .EnumerateFiles(Path.Combine(Root(), "src", project), "*", SearchOption.AllDirectories)
            .Where(f =>
                Path.GetExtension(f) is ".cs" or ".razor" or ".js"
                && !f.Contains($"{Path.DirectorySeparatorChar}obj{Path.DirectorySeparatorChar}", StringComparison.Ordinal)
            );

    public static string Root() => Above();

    // The sources exist wherever the tests are built. A published test run would have to contain them.
    private static string Above([System.Runtime.CompilerServices.CallerFilePath] string here = "") =>
        Path.GetFullPath(Path.Combine(here, "..", "..", ".."));
}
