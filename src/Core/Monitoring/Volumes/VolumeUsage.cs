using System.Globalization;
using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Monitoring;

/// <summary>Measures volumes on their host, because kubelet reports the whole disk for a folder.</summary>
internal static class VolumeUsage
{
    private const long MaxKiB = 1L << 50;

    public static string Script(IReadOnlyList<NodeVolume> volumes)
    {
        var calls = volumes.Select((volume, number) => $"measure {Word(number)} {ShellText.Quote(volume.Name)} {Folder(volume)}");
        return ShellScript.Text("volume-usage", ("VOLUMES", string.Join('\n', calls)));

        // The cluster chooses the path, which must not become an option.
        static string Folder(NodeVolume volume) => ShellText.Quote(volume.Path is ['/', ..] path ? path : "");
    }

    /// <summary>The same volumes with the space that the script has printed.</summary>
    /// <exception cref="FormatException">A number is impossible.</exception>
    public static IReadOnlyList<NodeVolume> Parse(IReadOnlyList<NodeVolume> volumes, string output)
    {
        var lines = HostAnswer.Lines(output);
        return [.. volumes.Select((volume, number) => volume with { UsedBytes = BytesOf(number) })];

        long? BytesOf(int number) =>
            lines[Word(number)].FirstOrDefault() is { } kiB ? HostAnswer.Number(VolumeMessages.UsedSpace, kiB, 0, MaxKiB) * 1024 : null;
    }

    private static string Word(int number) => number.ToString(CultureInfo.InvariantCulture);
}
