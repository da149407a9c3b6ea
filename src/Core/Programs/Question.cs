using System.Text.RegularExpressions;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Programs;

/// <summary>A run of a package's program that shows whether it accepts some settings, and ends before any work.</summary>
/// <param name="Program">Its name, such as <c>kube-apiserver</c>.</param>
/// <param name="Source">Where users find the settings.</param>
/// <param name="Flags">The settings, each as <c>--name=value</c>.</param>
internal sealed partial record Question(string Program, string Source, IReadOnlyList<string> Flags)
{
    /// <summary>The only program that is not in an image.</summary>
    public const string Kubelet = "kubelet";

    private const int MaxLineLength = 1000;

    /// <summary>The last arguments, with which the program ends.</summary>
    public IReadOnlyList<string> Ending { get; init; } = [];

    /// <summary>The only error that counts, if the run also fails with valid settings. Otherwise null.</summary>
    public Regex? OnlyError { get; init; }

    /// <summary>The program's own words for what it rejects, or null if it rejects nothing.</summary>
    public string? Error(CommandResult result)
    {
        var lines = result.Redactor.Clean(result.Output).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        // etcd's error has no mark, and comes before its help.
        var line = lines.LastOrDefault(l => ErrorMark().IsMatch(l)) ?? lines.FirstOrDefault() ?? HostsMessages.NoOutput.English;
        var error = ErrorMark().Replace(line, "").Replace("\\\"", "\"", StringComparison.Ordinal);
        error = OnlyError is null ? error : string.Join(", ", OnlyError.Matches(error).Select(m => m.Value));
        return result.Succeeded || error.Length == 0 ? null : string.Concat(error.Take(MaxLineLength));
    }

    [GeneratedRegex("""^(?:Error: |[EF]\d{4} [^\]]*\] (?:"command failed" err=)?)""", RegexOptions.CultureInvariant)]
    private static partial Regex ErrorMark();
}
