using ClusterPanel.Core.Checks;

namespace ClusterPanel.Core.Preflight;

/// <summary>Checks that the package supports the host's processor.</summary>
internal sealed class ArchitectureCheck : IPreflightCheck
{
    public Message Why => ReasonMessages.Architecture;

    public Message Title => PreflightMessages.ArchitectureCheckTitle;

    public Message Limit(PreflightSubject subject) => subject.Package.Manifest.Architecture;

    public CheckResult Judge(PreflightSubject subject) =>
        subject.Facts.Architecture == subject.Package.Manifest.Architecture
            ? new(Verdict.Ok, subject.Facts.Architecture)
            : new(
                Verdict.Failed,
                subject.Facts.Architecture,
                PreflightMessages.ArchitectureDiffers(subject.Package.Manifest.Architecture, subject.Facts.Architecture)
            );
}
