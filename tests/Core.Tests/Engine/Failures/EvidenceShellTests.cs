using ClusterPanel.Core.Engine;
using ClusterPanel.Core.Tests.Shell;

namespace ClusterPanel.Core.Tests.Engine;

/// <summary>Runs the script that collects evidence. Programs of the test replace the host's journal and clock.</summary>
public sealed class EvidenceShellTests : IDisposable
{
    private readonly Sandbox _box = new();

    public void Dispose() => _box.Dispose();

    [Theory]
    [InlineData(3, 1)]
    [InlineData(100, 41)]
    public async Task Text_JournalHasLinesOfAnEarlierCluster_ShowsTheLastOnesOfTheAttempt(int lines, int first)
    {
        _box.Folder.Program("systemctl", "exit 0\n");
        _box.Folder.Program("date", "echo 1000\n");
        _box.Folder.Program(
            "journalctl",
            $$"""
            since=0
            while [ $# -gt 0 ]; do
              if [ "$1" = --since ]; then since=${2#@}; fi
              shift
            done
            if [ "$since" -le 600 ]; then echo 'another cluster'; fi
            seq -f 'line %g of this attempt' {{lines}}

            """
        );

        var result = await _box.RunAsync(EvidenceScript.Text(TimeSpan.FromMinutes(5)));

        var journal = EvidenceScript.Read(result.Output).Single(e => e.Title == "journal of kubelet").Text.Split('\n');
        Assert.Equal(($"line {first} of this attempt", $"line {lines} of this attempt"), (journal[0], journal[^1]));
    }
}
