using ClusterPanel.Balancer;

namespace ClusterPanel.Core.Tests.LoadBalancing;

internal sealed class FakeKernel : IKernel
{
    public List<string> Calls { get; } = [];

    public Dictionary<string, int> Open { get; } = [];

    public bool CanSet { get; set; } = true;

    public bool IsAsSet { get; set; } = true;

    public bool Set(List<string> ready, List<string> leaving, List<string> failed)
    {
        Calls.Add($"{string.Join(' ', ready)}/{string.Join(' ', leaving)}/{string.Join(' ', failed)}");
        IsAsSet = true;
        return CanSet;
    }

    public int Connections(string master) => Open.GetValueOrDefault(master);
}
