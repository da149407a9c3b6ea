using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the package supports the host's processor.</summary>
internal sealed record ArchitectureCheck() : PreflightCheck("architecture")
{
    public override Finding Judge(PreflightSubject subject)
    {
        var (own, needed) = (subject.Facts.Architecture, subject.Package.Manifest.Architecture);
        return own == needed ? Found(own, needed) : Found(own, needed).Fails(PreflightMessages.ArchitectureDiffers(needed, own));
    }
}
