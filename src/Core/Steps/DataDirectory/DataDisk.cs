using ClusterPanel.Core.Hosts;

namespace ClusterPanel.Core.Steps;

/// <summary>What a host has at the cluster's <see cref="DataDirectory"/>.</summary>
/// <param name="Obstacles">Why it cannot be used, with the ways out.</param>
/// <param name="Warning">What its owner has probably forgotten, or null.</param>
/// <param name="FreeMiB">Its free space.</param>
internal sealed record DataDisk(IReadOnlyList<Message> Obstacles, Message? Warning, long FreeMiB, long SizeMiB)
{
    private const int LongestText = 300;
    private const long MaxKiB = 1L << 50;

    /// <exception cref="HostAnswerException">A value is impossible.</exception>
    public static DataDisk Parse(string hostName, string directory, string output) => HostAnswer.Read(hostName, directory, output, text =>
        {
            var lines = HostAnswer.Lines(text);
            IEnumerable<string> Texts(string key) => lines[key].Take(5).Select(l => HostAnswer.Text(key, l, LongestText));
            long MiB(string key) => HostAnswer.NumberOrZero(key, lines[key].FirstOrDefault() ?? "", MaxKiB) / 1024;
            return new DataDisk(
                [
                    .. Texts("missing").Select(_ => DataDirectoryMessages.Missing(directory)),
                    .. Texts("unfit").Select(what => DataDirectoryMessages.Unfit(directory, what)),
                    .. Texts("installed").Select(DataDirectoryMessages.RuntimeInstalled),
                    .. Texts("content").Select(DataDirectoryMessages.HasContent),
                ],
                lines.Contains("root")
                    ? DataDirectoryMessages.OnRootDisk(directory)
                    : Texts("once").Select(DataDirectoryMessages.NotAtBoot).FirstOrDefault(),
                MiB("free"),
                MiB("size")
            );
        });
}
