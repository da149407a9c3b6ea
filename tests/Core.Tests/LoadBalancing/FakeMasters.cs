using ClusterPanel.Balancer;

namespace ClusterPanel.Core.Tests.LoadBalancing;

/// <summary>Masters that respond with these codes: each once, then always the last. The others respond with 200.</summary>
internal sealed class FakeMasters : IMasters
{
    private readonly Dictionary<string, int> _last = [];

    public Dictionary<string, List<int>> Codes { get; } = [];

    public HashSet<string> Busy { get; } = [];

    public HashSet<string> Overdue { get; } = [];

    public List<string> AskedAgain { get; } = [];

    public void Ask(List<string> masters)
    {
        foreach (var master in masters)
        {
            var codes = Codes.GetValueOrDefault(master) ?? [200];
            _last[master] = codes[0];
            if (codes.Count > 1)
            {
                codes.RemoveAt(0);
            }
        }
    }

    public void AskAgain(List<string> masters)
    {
        AskedAgain.AddRange(masters);
        Ask(masters);
    }

    public int Code(string master) => _last[master];

    public bool IsBusy(string master) => Busy.Contains(master);

    public bool IsOverdue(string master) => Overdue.Contains(master);
}
